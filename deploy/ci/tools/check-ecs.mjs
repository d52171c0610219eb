// Loads deploy/ecs/platform.yaml with the AWS CDK, which reports wrong types, missing and unknown properties, and invalid references.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, CfnResource, Stack, Validations } from 'aws-cdk-lib';
import { CfnInclude } from 'aws-cdk-lib/cloudformation-include';
import * as yaml from 'js-yaml';

const unknown = [];
CfnResource.prototype.addPropertyOverride = function (property) {
  unknown.push(`${this.logicalId}: ${property}`);
};
const [file, out] = process.argv.slice(2);
const template = expand(yaml.load(readFileSync(file, 'utf8'), { schema: schema() }), {});
delete template.Transform;
writeFileSync(join(out, 'template.json'), JSON.stringify(template));

const app = new App({ outdir: out });
const stack = new Stack(app, 'platform');
// These parameters contain the names of secrets, not the secrets.
Validations.of(stack).acknowledge({ id: 'CloudFormation-Validate::W2509', reason: 'Names and addresses.' });
Validations.of(stack).acknowledge({ id: 'CloudFormation-Validate::W1030', reason: 'Conditions omit the resources of empty parameters.' });
new CfnInclude(stack, 'template', { templateFile: join(out, 'template.json') });
app.synth();
if (unknown.length > 0) throw new Error(`Unknown properties: ${unknown.join(', ')}`);
console.log('deploy/ecs/platform.yaml is valid.');

/** Replaces each Fn::ForEach with the resources that it creates, because the CDK doesn't know it. */
function expand(node, names) {
  if (typeof node === 'string') return node.replace(/\$\{(\w+)\}/g, (text, name) => names[name] ?? text);
  if (Array.isArray(node)) return node.map((part) => expand(part, names));
  if (node === null || typeof node !== 'object') return node;
  if (names[node.Ref]) return names[node.Ref];
  const entries = Object.entries(node).flatMap(([key, value]) =>
    key.startsWith('Fn::ForEach::')
      ? value[1].flatMap((each) => Object.entries(expand(value[2], { ...names, [value[0]]: each })))
      : [[expand(key, names), expand(value, names)]],
  );
  const expanded = Object.fromEntries(entries);
  // A reference needs a name, not a function that returns it.
  const text = expanded['Fn::Sub'];
  return typeof text === 'string' && !text.includes('${') ? text : expanded;
}

/** The short forms of functions, such as !Ref. */
function schema() {
  const names = ['Ref', 'Condition', 'Sub', 'GetAtt', 'If', 'Not', 'Equals', 'FindInMap', 'Or', 'Select', 'Join'];
  const long = (name) => (['Ref', 'Condition'].includes(name) ? name : `Fn::${name}`);
  return yaml.CORE_SCHEMA.withTags(
    yaml.mergeTag,
    names.flatMap((name) => [
      yaml.defineScalarTag(`!${name}`, {
        resolve: (value) => ({ [long(name)]: name === 'GetAtt' ? value.split('.') : value }),
      }),
      yaml.defineSequenceTag(`!${name}`, {
        create: () => [],
        addItem: (items, item) => void items.push(item),
        finalize: (items) => ({ [long(name)]: items }),
      }),
    ]),
  );
}
