// Checks an AsyncAPI document with the official parser. Warnings count as errors.
// Usage: node check-asyncapi.mjs FILE
import { DiagnosticSeverity, fromFile, Parser } from '@asyncapi/parser';

const [file] = process.argv.slice(2);
const { document, diagnostics } = await fromFile(new Parser(), file).parse();
const findings = diagnostics.filter(({ severity }) => severity <= DiagnosticSeverity.Warning);
for (const { range, message } of findings) {
  console.error(`${file}:${range.start.line + 1}: ${message}`);
}
process.exitCode = document && findings.length === 0 ? 0 : 1;
