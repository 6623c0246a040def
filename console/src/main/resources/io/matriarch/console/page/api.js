// Client for the console's HTTP API. Credentials are kept only in memory and are lost when the tab closes.

let credentials = null;
/** Returns the header for digest credentials. Base64 preserves the characters that a header cannot hold. */
export const digest = (name, password) => ({ 'X-ZooKeeper-Auth':
  btoa(String.fromCharCode(...new TextEncoder().encode(`digest:${name}:${password}`))) });
/** Sends `header` with all requests. Null signs out. */
export const useCredentials = (header) => { credentials = header; };
/** Identifies the current credentials, so that a view can drop what it loaded with others. */
export const user = () => credentials;

/**
 * A failed request, with the API's error `code`, its `message`, and the `outcome` of a write. `status` is 0 if there was no response.
 * A response without an outcome comes from a proxy or from the console's access check.
 */
export class Refusal extends Error {
  constructor(status, { error, message, outcome, generalOutcome }) {
    super(message);
    const presumed = [401, 403, 413].includes(status) ? 'not_done' : 'unknown';
    Object.assign(this, { status, code: error, outcome: generalOutcome ?? outcome ?? presumed });
  }
}

/** Sends a request and returns the parsed response. Throws a Refusal on failure. */
export async function ask(what, parameters = {}, options = {}) {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value != null && value !== ''));
  let [response, text] = [];
  try {
    response = await fetch(`api/v1/${what}${query.size ? `?${query}` : ''}`,
      { ...options, headers: { ...credentials, ...options.headers } });
    text = await response.text();
  } catch {
    throw new Refusal(0, { error: 'SILENT', message: 'The console is not responding. Check that it is still running' });
  }
  let data;
  try {
    data = JSON.parse(text);
  } catch {
    throw new Refusal(response.status, { error: 'REFUSED', message: text });
  }
  if (!response.ok) throw new Refusal(response.status, data);
  return data;
}
