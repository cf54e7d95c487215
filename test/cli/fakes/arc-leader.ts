import type { Responder } from './fake-cluster.ts';

export function arcLeader(servers: string): Responder {
  const stats = {
    state: 'Leader',
    term: '2',
    last_log_term: '2',
    last_log_index: '9',
    commit_index: '9',
    last_contact: '0',
    num_peers: '0',
    latest_configuration: `[{Suffrage:Voter ID:db-0 Address:db-0.db:9200}${servers}]`,
  };
  const raft = { enabled: true, is_leader: true, leader_id: 'db-0', state: 'Leader', stats };
  return () => [200, { enabled: true, running: true, cluster_name: 'arc', local_node_id: 'db-0', nodes: [], raft }];
}
