import type { Definition } from '../../definition.ts';

/** Causes that the plugin finds in a store's log. */
export const logCauses = {
  BadSetting: {
    meaning: 'The store rejects a flag, a variable or its configuration file.',
    remedy: 'Correct the pod template, ConfigMap or Secret. Keep the volume.',
  },
  DiskFull: {
    meaning: 'The volume of the pod is full.',
    remedy: 'Enlarge the volume, and keep its data. Restart the pod if it does not recover.',
  },
  VolumeUnwritable: {
    meaning: 'The store may not write to its volume.',
    remedy: 'Set securityContext.fsGroup to the group of the image’s user, or change the owner of the volume.',
  },
  StartScriptFails: {
    meaning: 'The start script of the image has no valid member ID.',
    remedy: 'Keep the volume, and write the member’s ID to the script’s file.',
  },
  MemberStillListed: {
    meaning: 'The start script tries to add a member, as on an empty volume, but the pod’s old member is still listed.',
    remedy: 'Check that the right volume is mounted. If it is lost, replace the member (docs/runbooks/lost-disk.md).',
  },
  MemberRemoved: {
    meaning: 'The member of this pod was removed, so the pod cannot run on its data.',
    remedy: 'Replace the member (docs/guides/replace-member.md).',
  },
  VolumeDamaged: {
    meaning: 'The data on the volume is damaged or outdated.',
    remedy:
      'If the other members have quorum and all the data, replace the member (docs/guides/replace-member.md). ' +
      'Otherwise back the volume up first.',
  },
  VolumeEmpty: {
    meaning: 'The data directory is empty, although the cluster knows this member.',
    remedy: 'Check that the right volume is mounted. If it is lost, replace the member (docs/runbooks/lost-disk.md).',
  },
  OtherCluster: {
    meaning: 'A peer belongs to another cluster.',
    remedy: 'Find out which pods have your data before you change a volume (docs/runbooks/split-brain.md).',
  },
  OtherNamespace: {
    meaning: 'The store contacts an address in another namespace, as a restored copy does.',
    remedy: 'If this is a copy, stop it, because it can disturb the original.',
  },
  DuplicateName: {
    meaning: 'A second server has the name of this one.',
    remedy: 'If this is a restored copy, stop it and correct its routes. Otherwise give each server its own name.',
  },
  PeerUnreachable: {
    meaning: 'The store cannot connect to a peer.',
    remedy: 'Check what blocks the peer port, such as a network policy or a service mesh.',
  },
  PeerUnresolved: {
    meaning: 'DNS has no record of a peer.',
    remedy: 'Check the headless Service, and that the peer’s pod exists.',
  },
} as const satisfies Record<string, Definition>;
