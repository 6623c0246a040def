// Runs each line of the standard input as a query in embedded ClickHouse, which reads config.xml in the working directory.
const session = new (require('chdb').Session)('./db');
const reply = (status, text) => require('fs').writeSync(1, `\nREPLY ${status} ${text.trim().replace(/\s+/g, ' ')}\n`);
require('readline').createInterface({ input: process.stdin })
  .on('line', (query) => {
    try {
      reply('ok', session.query(query, 'CSV'));
    } catch (error) {
      reply('error', error.message);
    }
  })
  .on('close', () => session.close());
