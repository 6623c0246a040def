// Works only while it leads. Usage: node service.js SIDECAR PATH
'use strict';

const { setTimeout: sleep } = require('timers/promises');
const { Candidate } = require('./candidate');

/**
 * @param {string} sidecar
 * @param {string} path
 * @returns {Promise<never>}
 */
async function main(sidecar, path) {
  const candidate = new Candidate(sidecar, path);
  for (;;) {
    await candidate.wait();
    for (;;) {
      const now = (Date.now() / 1000).toFixed(3);
      // Check the lease before each unit of work, and send the token with it.
      const token = candidate.token();
      if (token === null) {
        console.log(`${now} not leading`);
        break;
      }
      console.log(`${now} leading with token ${token}`);
      await sleep(100);
    }
  }
}

if (process.argv.length === 4) {
  main(process.argv[2], process.argv[3]);
} else {
  console.error('Usage: node service.js SIDECAR PATH');
  process.exitCode = 2;
}
