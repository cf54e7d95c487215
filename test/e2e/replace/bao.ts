/** The two commands of OpenBao's CLI that a replacement uses, for a pod of the emulator. */
const { POD_IP, BAO_TOKEN, EXPECTED_TOKEN } = process.env;
const [, command, id] = /^operator raft (list-peers$|remove-peer (\S+)$)/.exec(process.argv.slice(2).join(' ')) ?? [];
if (command === undefined) throw new Error('unknown command');
if (BAO_TOKEN !== EXPECTED_TOKEN) throw new Error('permission denied');

const raft = `http://${POD_IP}:8200/v1/sys/storage/raft`;
const signal = AbortSignal.timeout(10_000);
const response = await (id === undefined
  ? fetch(`${raft}/configuration`, { signal })
  : fetch(`${raft}/remove-peer`, { method: 'POST', body: JSON.stringify({ server_id: id }), signal }));
console.log(response.status, await response.text());
process.exitCode = response.ok ? 0 : 2;
