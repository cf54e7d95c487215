import { storeNames, stores, type StoreName } from '../../stores.ts';

/** The version of a real server in this run, if any. */
export function selectedVersion(name: StoreName): string | undefined {
  return process.env[versionVariable(name)] || stores[name].defaultVersion;
}

export function versionVariable(name: StoreName): string {
  return name.toUpperCase();
}

/** Whether this run includes the store. */
export function isSelected(name: StoreName): boolean {
  return stores[name].server === 'emulated' || selectedVersion(name) !== undefined;
}

/** Whether this run has one of the versions that run fewer scenarios. */
export function isOlder(name: StoreName): boolean {
  return stores[name].older?.versions.includes(selectedVersion(name) ?? '') === true;
}

/** `etcd 3.5`, or `rqlite` for a store without a choice of versions. The titles of its scenarios start with this. */
export function labelOf(name: StoreName, version: string | undefined): string {
  return stores[name].versions.length > 1 ? `${name} ${version}` : name;
}

/** The executables of the real servers in this run, by image name. */
export async function selectedServers(): Promise<Readonly<Record<string, string>>> {
  const executables: Record<string, string> = {};
  for (const name of storeNames) {
    const [{ server }, version] = [stores[name], selectedVersion(name)];
    if (server === 'emulated' || version === undefined) continue;
    const { image, executable, upgrade } = server;
    executables[image(version)] = await executable(version, console.error);
    if (upgrade !== undefined) executables[`${image(version)}:${upgrade}`] = await executable(upgrade, console.error);
  }
  return executables;
}
