import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { html } from '../html.ts';
import type { Content, Html } from '../html.ts';

type SetRow = NonNullable<RaftClusterStatus['statefulSets']>[number];

/** Each StatefulSet: what it wants, what it has, and how far it can be scaled down now. */
export function statefulSets({ statefulSets: sets = [] }: RaftClusterStatus): Content {
  return (
    sets.length > 0 &&
    html`<h2>StatefulSets</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">Name</th>
            <th scope="col">Replicas</th>
            <th scope="col">Voters</th>
            <th scope="col">Live</th>
            <th scope="col">Safe scale-down</th>
          </tr>
        </thead>
        <tbody>
          ${sets.map(statefulSetRow)}
        </tbody>
      </table>`
  );
}

function statefulSetRow({ name, replicas, voters, liveVoters, minSafeReplicas }: SetRow): Html {
  return html`<tr>
    <th scope="row">${name}</th>
    <td>${replicas}</td>
    <td>${voters}</td>
    <td>${liveVoters}</td>
    <td>${minSafeReplicas < replicas ? `to ${minSafeReplicas}` : 'none now'}</td>
  </tr>`;
}
