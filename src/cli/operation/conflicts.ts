import { KubeError } from '../../kube/kube-error.ts';

/** The kubelet updates a pod several times while it stops, and a live run keeps renewing its Lease. */
const maxAttempts = 5;

/** Repeats a read and its conditional write after a conflict. */
export async function retryConflicts<T>(readAndWrite: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await readAndWrite();
    } catch (error) {
      if (!(error instanceof KubeError) || error.status !== 409 || attempt === maxAttempts) throw error;
    }
  }
}
