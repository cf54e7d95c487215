const stories = process.env['STORIES'];

/** All stories of every store: `make e2e-etcd`, `make e2e-rqlite`, … */
export const playsEveryStore = stories === 'every store';

/** All stories of Arc and the first of the others: `make e2e`. Without it one of several that are alike: `make test`. */
export const playsAll = playsEveryStore || stories === 'all';
