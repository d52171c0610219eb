import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SMTPServer } from 'smtp-server';

/** @typedef {{ admin: string, shop: string, signIn: string, aspire: string }} Platform Its addresses. The last two sign in. */

/**
 * Runs a new sample shop during an action, and then deletes its data.
 * @param {(platform: Platform) => Promise<void>} action
 */
export async function withPlatform(action) {
  const folder = await mkdtemp(join(tmpdir(), 'productplatform-pictures-'));
  const [admin, shop, aspire, smtp] = await findPorts(4);
  // The dashboard offers the weekly mail only with a mail server. This one discards everything.
  const mail = new SMTPServer({ disabledCommands: ['AUTH', 'STARTTLS'], disableReverseLookup: true });
  mail.on('error', error => console.warn(error.message)).listen(smtp, '127.0.0.1');
  const ports = [`--Ports:AdminApi=${admin}`, `--Ports:MainApi=${shop}`, `--Ports:Dashboard=${aspire}`];
  const run = spawn('./run', ['--no-build', `--DataDirectory=${folder}/data`, ...ports], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: {
      ...process.env,
      // Keeps the generated passwords out of the developer's user secrets.
      APPDATA: folder,
      Smtp__Host: '127.0.0.1',
      Smtp__Port: `${smtp}`,
      Smtp__Tls: 'false',
      Smtp__From: 'shop@example.com',
    },
  });
  const ended = once(run, 'exit');
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => run.kill());
  try {
    const output = await readUntilReady(run);
    await action({
      admin: `http://localhost:${admin}`,
      shop: `http://localhost:${shop}`,
      signIn: output.match(/http\S+welcome\?key=\w+/)[0],
      aspire: output.match(/http\S+login\?t=\w+/)[0],
    });
  } finally {
    run.kill();
    await ended;
    mail.close();
    await rm(folder, { recursive: true });
  }
}

/** @param {number} count */
async function findPorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map(server => once(server, 'listening')));
  const ports = servers.map(server => server.address().port);
  await Promise.all(servers.map(server => once(server.close(), 'close')));
  return ports;
}

/**
 * @param {import('node:child_process').ChildProcess} run
 * @returns {Promise<string>}
 */
function readUntilReady(run) {
  return new Promise((resolve, reject) => {
    let output = '';
    run.stdout.on('data', text => {
      output += text;
      if (output.includes('The platform is ready.')) resolve(output);
    });
    run.on('exit', () => reject(new Error(`The platform didn't start:\n${output}`)));
  });
}
