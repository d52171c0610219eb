"""Evaluates the alert rules that an overlay renders. Run it with deploy/ci/test-kubernetes."""

import json
import re
import shutil
import subprocess
import tempfile
import textwrap
import unittest
from pathlib import Path

DEPLOY = Path(__file__).resolve().parents[2]


class AlertsTest(unittest.TestCase):
    """An AlertmanagerConfig gets only the alerts whose label 'namespace' is its own namespace."""

    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        for part in ("kubernetes", "messaging", "observability"):
            shutil.copytree(DEPLOY / part, self.folder / part)

    def render_rules(self, overlay: str, namespace: str) -> str:
        file = self.folder / "kubernetes/overlays" / overlay / "kustomization.yaml"
        file.write_text(re.sub("(?m)^namespace: .*", f"namespace: {namespace}", file.read_text()))
        documents = subprocess.check_output(["kubectl", "kustomize", file.parent], text=True).split("\n---\n")
        rules = next(document for document in documents if "\nkind: PrometheusRule\n" in document)
        return textwrap.dedent(rules.split("\nspec:\n")[1])

    def test_each_alert_and_no_recorded_series_gets_the_namespace_of_the_overlay(self) -> None:
        for overlay, namespace in (("production", "productplatform"), ("staging", "pottery")):
            rules = re.split(r"(?m)^  - ", self.render_rules(overlay, namespace))[1:]
            self.assertTrue(any(rule.startswith("alert:") for rule in rules))
            for rule in rules:
                self.assertEqual([namespace] if rule.startswith("alert:") else [], re.findall(r"(?m)^      namespace: (.*)", rule), rule)

    @unittest.skipUnless(shutil.which("promtool"), "promtool is not installed")
    def test_the_alerts_of_a_failing_database_and_of_missing_services_have_the_namespace(self) -> None:
        target = 'job="main-api", instance="a", namespace="pottery"'
        series = {f"up{{{target}}}": 1, f'health_check_status{{check="database", {target}}}': 2}
        firing = {
            "expr": 'group by (alertname, namespace) (ALERTS{alertstate="firing"})',
            "eval_time": "8m",
            "exp_samples": [
                {"labels": f'{{alertname="{name}", namespace="pottery"}}', "value": 1} for name in ("PlatformDatabaseFailing", "PlatformServiceMissing")
            ],
        }
        test = {"input_series": [{"series": name, "values": f"{value}x10"} for name, value in series.items()], "promql_expr_test": [firing]}
        (self.folder / "rules.yml").write_text(self.render_rules("production", "pottery"))
        (self.folder / "test.yml").write_text(json.dumps({"rule_files": ["rules.yml"], "tests": [{"interval": "1m", **test}]}))

        result = subprocess.run(["promtool", "test", "rules", self.folder / "test.yml"], capture_output=True, text=True)

        self.assertEqual(0, result.returncode, result.stdout + result.stderr)


if __name__ == "__main__":
    unittest.main()
