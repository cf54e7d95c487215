/** Input series for Prometheus, and the times at which an alert fires. Samples are 30 seconds apart. */
export interface Scenario {
  readonly title: string;
  /** `metric{label="…"} values`, with the values in the notation of `promtool test rules`. */
  readonly series: readonly string[];
  readonly alert: string;
  /** The alert's labels, without its name. */
  readonly labels: Readonly<Record<string, string>>;
  readonly firesAt: readonly string[];
  readonly silentAt: readonly string[];
  /** The expected annotations when the alert first fires. */
  readonly annotations?: { readonly summary: string; readonly description: string; readonly runbook: string };
}

type ScenarioOptions = Omit<Scenario, 'alert' | 'labels' | 'firesAt' | 'silentAt' | 'annotations' | 'title'> &
  Partial<Pick<Scenario, 'firesAt' | 'silentAt' | 'annotations'>> & {
    /** In addition to the labels that all scenarios of the alert share. */
    readonly labels?: Scenario['labels'];
  };

/** Returns a builder for one alert's scenarios. `labels` are present whenever it fires. */
export function scenariosOf(
  alert: string,
  labels: Scenario['labels'],
): (title: string, options: ScenarioOptions) => Scenario {
  return (title, options) => ({
    firesAt: [],
    silentAt: [],
    ...options,
    title,
    alert,
    labels: { ...labels, ...options.labels },
  });
}

/** The labels of an alert about db/arc, the RaftCluster of all scenarios. */
export function ofCluster(severity: string): Scenario['labels'] {
  return { namespace: 'db', name: 'arc', severity };
}

type Labels = Readonly<Record<string, string>>;

/** A series that the leader replica `pod` exports for the RaftCluster db/arc. */
export function reports(metric: string, values: string, labels: Labels = {}, pod = 'operator-a'): string {
  return series(`raftcluster_${metric}`, { namespace: 'db', name: 'arc', ...labels, pod }, values);
}

/** A series that the replica `pod` exports about itself. */
export function operatorReports(metric: string, values: string, labels: Labels = {}, pod = 'operator-a'): string {
  return series(metric, { ...labels, namespace: 'raftcluster-system', pod }, values);
}

function series(metric: string, labels: Labels, values: string): string {
  const pairs = Object.entries(labels).map(([label, value]) => `${label}="${value}"`);
  return `${metric}{${pairs.join(',')}} ${values}`;
}
