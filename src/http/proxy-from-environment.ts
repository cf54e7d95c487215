import { BlockList, isIP } from 'node:net';

export type Environment = Readonly<Record<string, string | undefined>>;

const defaultPorts: Readonly<Record<string, string>> = { 'http:': '80', 'https:': '443' };

/**
 * The proxy for `server` from `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, or undefined if there is none. Follows Go's
 * rules (golang.org/x/net, `httpproxy`), as kubectl and client-go do.
 */
export function proxyFromEnvironment(server: string, env: Environment): string | undefined {
  const { protocol, hostname, port } = new URL(server);
  const proxy = read(env, protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  const host = hostname.replace(/^\[|\]$/g, '').toLowerCase();
  if (proxy === '' || host === 'localhost' || isWithin(host, '127.0.0.0/8') || isWithin(host, '::1/128'))
    return undefined;
  const rules = read(env, 'NO_PROXY').toLowerCase().split(',');
  const isExempt = rules.some((rule) => exempts(rule.trim(), host, port || (defaultPorts[protocol] ?? '')));
  if (isExempt) return undefined;
  return /^[a-z][a-z0-9+.-]*:\/\//i.test(proxy) ? proxy : `http://${proxy}`;
}

/** Go prefers the upper-case name. */
function read(env: Environment, name: string): string {
  return env[name] || env[name.toLowerCase()] || '';
}

/** Whether a `NO_PROXY` entry matches the host: `*`, a CIDR range, or an address or domain with an optional port. */
function exempts(rule: string, host: string, port: string): boolean {
  if (rule === '*') return true;
  if (rule.includes('/')) return isWithin(host, rule);
  const [, bracketed, plain, only] = /^(?:\[(.+)\]|([^:]*|.*:.*:.*))(?::([0-9]+))?$/.exec(rule) ?? [];
  const name = (bracketed ?? plain ?? '').replace(/^\*\./, '.');
  if (name === '' || (only !== undefined && only !== port)) return false;
  if (isIP(name) !== 0) return isWithin(host, `${name}/${isIP(name) === 4 ? 32 : 128}`);
  // `arc.example` matches that host and its subdomains. `.arc.example` matches only the subdomains.
  return isIP(host) === 0 && (host === name || host.endsWith(name.startsWith('.') ? name : `.${name}`));
}

function isWithin(host: string, network: string): boolean {
  const [address = '', bits = ''] = network.split('/', 2);
  const family = isIP(address);
  if (family === 0 || isIP(host) !== family || !/^[0-9]+$/.test(bits) || Number(bits) > (family === 4 ? 32 : 128))
    return false;
  const list = new BlockList();
  const kind = family === 4 ? 'ipv4' : 'ipv6';
  list.addSubnet(address, Number(bits), kind);
  return list.check(host, kind);
}
