// A client of "matriarch sidecar" that needs only the standard library.
'use strict';

const { EventEmitter, once } = require('events');
const net = require('net');
const { performance } = require('perf_hooks');

const RETRY_MILLIS = 500;

/**
 * One line from the sidecar.
 * @typedef {{state: string, fencingToken?: string, validUntil?: number, reason?: string}} Update
 */

/** @returns {number} monotonic milliseconds */
const clock = () => Math.floor(performance.now());

/** Takes part in an election until it is closed. Emits "update" for each line. */
class Candidate extends EventEmitter {
  /**
   * @param {string} sidecar HOST:PORT or the path of a Unix socket
   * @param {string} path
   * @param {string} data
   */
  constructor(sidecar, path, data = '') {
    super();
    this.sidecar = sidecar;
    this.query = new URLSearchParams({ path, data });
    /** @type {Update} */
    this.last = { state: 'disconnected' };
    this.closed = false;
    this.socket = this.connect();
  }

  /** @returns {bigint | null} the fencing token while the lease is valid */
  token() {
    const { state, fencingToken = '', validUntil = 0 } = this.last;
    return state === 'leading' && clock() < validUntil && !this.closed ? BigInt(fencingToken) : null;
  }

  /** @returns {Promise<void>} resolves when this candidate leads */
  async wait() {
    while (this.token() === null) {
      await once(this, 'update');
    }
  }

  /** Resigns. Stop the work first: the successor leads at once. */
  close() {
    this.closed = true;
    this.socket.destroy();
  }

  /**
   * @private
   * @returns {net.Socket}
   */
  connect() {
    const colon = this.sidecar.lastIndexOf(':');
    const socket = this.sidecar.includes('/')
      ? net.connect(this.sidecar)
      : net.connect(Number(this.sidecar.slice(colon + 1)), this.sidecar.slice(0, colon).replace(/[[\]]/g, ''));
    socket.write(`POST /election?${this.query}&clock=${clock()} HTTP/1.1\r\n`
      + 'Host: localhost\r\nTransfer-Encoding: chunked\r\n\r\n');
    let incomplete = '';
    socket.setEncoding('utf8').on('data', (text) => {
      const lines = (incomplete + text).split('\n');
      incomplete = lines.pop() || '';
      for (const line of lines.filter((each) => each.startsWith('{'))) { // skips the HTTP head
        this.update(JSON.parse(line));
        const now = `${clock()}\n`;
        socket.write(`${now.length.toString(16)}\r\n${now}\r\n`);
      }
    });
    socket.on('error', (error) => console.error(`sidecar: ${error.message}`));
    socket.on('close', () => {
      this.update({ state: 'disconnected' });
      setTimeout(() => {
        if (!this.closed) {
          this.socket = this.connect();
        }
      }, RETRY_MILLIS);
    });
    return socket;
  }

  /**
   * @private
   * @param {Update} next
   */
  update(next) {
    if (next.state === 'failed') {
      console.error(`sidecar: ${next.reason}`);
    }
    this.last = next;
    this.emit('update', next);
  }
}

module.exports = { Candidate };
