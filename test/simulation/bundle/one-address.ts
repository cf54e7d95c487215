/**
 * Loaded into the operator's process with `--import`. It sends every plain TCP connection, and so every request to a pod,
 * to the port `PODS_PORT` on 127.0.0.1. macOS has no other loopback address unless root adds one.
 */
import net from 'node:net';

const { connect } = net;
const pods = { host: '127.0.0.1', port: Number(process.env['PODS_PORT']) };

Object.assign(net, { connect: (options: net.TcpNetConnectOpts) => connect({ ...options, ...pods }) });
