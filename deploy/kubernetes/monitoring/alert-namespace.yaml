# Makes the setting 'namespace' of an overlay also replace this label of each alert.
namespace:
  - { kind: PrometheusRule, path: spec/groups/rules/labels/namespace }
