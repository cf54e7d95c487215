import { z } from 'zod';

/** Returns the body of a GET request to GitHub's REST API. `path` is relative to the repository. */
export type GitHubApi = (path: string) => unknown;

const runsSchema = z.object({
  workflow_runs: z.array(
    z.object({
      id: z.int(),
      head_sha: z.string(),
      event: z.string(),
      html_url: z.string(),
    }),
  ),
});
const jobsSchema = z.object({ jobs: z.array(z.object({ name: z.string(), conclusion: z.string().nullable() })) });

type Job = z.infer<typeof jobsSchema>['jobs'][number];

/** The events whose runs check out `head_sha` itself. A pull request's run checks out a merge. */
const events: ReadonlySet<string> = new Set(['schedule', 'workflow_dispatch']);

/** The URL of a `test-long` run in which these parts passed on this commit, whatever its other jobs did. Throws if none is found. */
export function passedLongLane(api: GitHubApi, commit: string, parts: readonly string[]): string {
  if (!/^[\da-f]{40}$/.test(commit)) throw new Error(`"${commit}" is not a full commit hash.`);
  if (parts.length === 0) throw new Error('The long lane has no parts.');
  const { workflow_runs: runs } = runsSchema.parse(
    api(`actions/workflows/test-long.yml/runs?head_sha=${commit}&per_page=100`),
  );
  const problems: string[] = [];
  for (const run of runs.filter(({ head_sha, event }) => head_sha === commit && events.has(event))) {
    const jobs = jobsOf(api, run.id);
    const missing = parts.filter((part) => !jobs.some((job) => job.name === part && job.conclusion === 'success'));
    if (missing.length === 0) return run.html_url;
    problems.push(`${run.html_url}: no successful job for ${missing.join(', ')}`);
  }
  throw new Error(
    [
      `The long lane has not passed on commit ${commit}.`,
      ...problems,
      'Start it with `gh workflow run test-long.yml --ref TAG`, or rerun its failed jobs. Then rerun this job.',
    ].join('\n'),
  );
}

/** The jobs of all attempts, because the last may have rerun only those that failed. */
function jobsOf(api: GitHubApi, run: number, page = 1): readonly Job[] {
  const { jobs } = jobsSchema.parse(api(`actions/runs/${run}/jobs?filter=all&per_page=100&page=${page}`));
  return jobs.length < 100 ? jobs : [...jobs, ...jobsOf(api, run, page + 1)];
}
