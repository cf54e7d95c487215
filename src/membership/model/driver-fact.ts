/** What a driver observed. `message` has no advice: `diagnose` derives that from `fact`. */
export interface Observed {
  readonly message: string;
  readonly fact?: DriverFact | undefined;
}

/** A cause of a failure or a limit that a driver can recognize, and for which a user may have a remedy. */
export type DriverFact = ConnectionFact | AccessFact | SetupFact | ImmovableFact;

/** The request did not reach the store's API. */
export type ConnectionFact =
  | {
      readonly kind:
        | 'ConnectionClosed'
        /** A TLS server would close it in the same way. */
        | 'PlainConnectionClosed'
        | 'ServerUsesTls'
        | 'ServerLacksTls'
        | 'NotHttp'
        | 'ServerNameDiffers'
        | 'ServerCertificateExpired'
        | 'ClientCertificateMissing'
        | 'ClientCertificateUnreadable'
        | 'ClientPortUsesTls'
        /** It may still upgrade to TLS after its greeting. */
        | 'ClientPortStartsPlain'
        /** A server that waits for a handshake looks like one that is frozen or stopping. */
        | 'ClientPortSilent'
        | 'PortLoadBalanced'
        | 'PortMayBeGrpcOnly'
        | 'RestApiPortWrong'
        | 'ComparisonTimedOut';
    }
  | Distrust
  /** Another program responds. `setting` is the store's name for the right port. */
  | { readonly kind: 'PortWrong'; readonly setting?: string };

/** One side of the TLS handshake does not trust the other's CA. With `hasCa`, the spec names a CA. */
export interface Distrust {
  readonly kind: 'CaUnknown' | 'ClientCertificateRejected';
  readonly hasCa?: true;
}

/** The store refused the credentials, or there are none. */
export type AccessFact =
  | {
      readonly kind:
        | 'TokenMissing'
        | 'TokenUnsendable'
        | 'TokenRejected'
        | 'TokenNotRenewable'
        /** The node may belong to another store with the same API. */
        | 'StandbyRedirects'
        | 'PasswordMissing'
        | 'LoginRequired'
        | 'PasswordRejected'
        | 'RootRoleMissing'
        | 'CommonNameRejected'
        | 'AuthMethodDenies'
        | 'ApiKeyRejected'
        | 'ApiKeyForbidden'
        | 'AccountUserMissing'
        | 'AccountUserRefused'
        | 'AccountUsersUnusable';
    }
  /** The response does not show whether the password is wrong or the user lacks `permission`. */
  | { readonly kind: 'PasswordOrPermissionWrong'; readonly permission: string }
  /** `settings` hold the credentials that the store expects. */
  | { readonly kind: 'CredentialsDiffer'; readonly settings: readonly string[] }
  /** `page` lists the paths that are needed. */
  | { readonly kind: 'PolicyDenies'; readonly page: string }
  /** `identity` is what the role has to be bound to. */
  | { readonly kind: 'RoleDenies'; readonly role: string; readonly identity: string };

/** The store's version or configuration is the cause. */
export type SetupFact =
  | {
      readonly kind:
        | 'GatewayOff'
        | 'GatewayRefused'
        | 'HostRefused'
        | 'RateLimited'
        | 'AuditMayFail'
        | 'NodeIdNotSent'
        | 'StreamsUnclustered';
    }
  /** `oldest` is the first supported version. */
  | { readonly kind: 'VersionTooOld'; readonly oldest: string }
  /** `versions` names those that can. */
  | { readonly kind: 'VersionCannotRemove'; readonly versions: string };

/** Why only a user may move a replica group. */
export interface ImmovableFact {
  readonly kind: 'InterestRetention' | 'SettingUnverified' | 'UniqueTag';
}
