/** The supported minor versions of Kubernetes, oldest first. The last one is built from `go.mod`. */
export const supportedVersions = ['1.31', '1.32', '1.33', '1.34', '1.35', '1.36', '1.37'] as const;

/** The releases that conda-forge has, by minor version. */
export const prebuiltReleases: Readonly<Record<string, string>> = {
  '1.31': '1.31.4',
  '1.32': '1.32.3',
  '1.33': '1.33.4',
  '1.34': '1.34.3',
};

export const newestPrebuilt = '1.34';

/** A server emulates at most three minor versions before its own. */
export const emulatedVersions: readonly string[] = supportedVersions.slice(-4);
