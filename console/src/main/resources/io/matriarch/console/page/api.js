// Client for the console's HTTP API. Credentials are kept only in memory and are lost when the tab closes.

let credentials = null;
export const signIn = (user, password) => { credentials = user ? `digest:${user}:${password}` : null; };
/** Identifies the current credentials, so that a view can drop what it loaded with others. */
export const user = () => credentials;
const headers = () => (credentials ? { 'X-ZooKeeper-Auth': credentials } : {});

/** A failed request, with the API's error `code` and `message`. `status` is 0 if there was no response. */
export class Refusal extends Error {
  constructor(status, { error, message }) {
    super(message);
    Object.assign(this, { status, code: error });
  }
}

/** Sends a request and returns the parsed response. Throws a Refusal on failure. */
export async function ask(what, parameters = {}, options = {}) {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value != null && value !== ''));
  let response;
  try {
    response = await fetch(`api/v1/${what}${query.size ? `?${query}` : ''}`,
      { ...options, headers: { ...headers(), ...options.headers } });
  } catch {
    throw new Refusal(0, { error: 'SILENT', message: 'The console is not responding. Check that it is still running' });
  }
  const text = await response.text();
  let data;
  try {
    data = JSON.parse(text);
  } catch {
    data = { error: 'REFUSED', message: text };
  }
  if (!response.ok) throw new Refusal(response.status, data);
  return data;
}
