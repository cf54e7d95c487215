import { adminSecret } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import { ids } from '../stage.ts';

const changed = 'changed-0123456789-0123456789-0123456789';

export const passwordChanged = scenario(
  'e7',
  'the password changes during a scale-down, which invalidates all tokens',
  { store: 'Etcd' },
  async (stage) => {
    await stage.healthy();
    stage.tokens.push(changed);
    stage.store.acceptsPassword(changed);
    await stage.condition('QuorumHealthy', { status: 'Unknown', reason: 'AdminUnauthorized' });
    stage.scale(3);
    await stage.verdict('arc-4', 'Blocked', 'AdminUnauthorized', /password in the Secret/);
    await stage.polls(4);
    stage.expectDeletes([]);

    stage.users.setSecret(adminSecret, { password: changed });
    await stage.settled({ voters: ids(3) });
    stage.expectDeletes(['arc-4', 'arc-3']);
  },
);
