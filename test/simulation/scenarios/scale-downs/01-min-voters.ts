import { scenario } from '../scenario.ts';

const options = { spec: { removal: { minVoters: 4 } } };

export const minVoters = scenario('1c', '5→3 with minVoters set to 4', options, async (stage) => {
  await stage.healthy();
  stage.store.ungraceful();
  stage.scale(3);
  await stage.verdict('arc-3', 'Blocked', 'MinVoters', /reduce the voters to 3, below spec.removal.minVoters \(4\)/);
  await stage.condition('RemovalBlocked', { reason: 'MinVoters' });
  await stage.polls(6);
  stage.expectDeletes(['arc-4']);
  stage.expectRemovals('arc-4 Removed');
});
