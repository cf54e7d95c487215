import { RecentCache } from './recent.ts';

const texts = new RecentCache<string, string>(1000);

/** The same text as one that came lately: each object of the API server brings texts of its own, and most say the same. */
export function intern(text: string): string {
  return texts.get(text, () => text);
}
