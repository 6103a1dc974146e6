import type { Scaled } from "../../../../core/formats/containers/compose-servers.ts";
import type { VariableProblem } from "../../../../core/formats/containers/entrypoint.ts";
import type { QuorumState } from "../quorum-state.ts";

export type ContainerDetail =
  /** The Docker image requires the environment variable `name`, but the variable is missing or invalid. */
  | {
      readonly kind: "bad-variable";
      readonly name: string;
      readonly problem: VariableProblem;
      /** The environment variable that sets the server id in this Docker image. */
      readonly id: string;
      readonly containers: readonly string[];
      /** Present if the id is missing from a definition that has several replicas. */
      readonly scaled?: Scaled;
      /**
       * The server addresses that the user probably meant to put in the environment variable. Empty if they cannot be
       * determined.
       */
      readonly addresses: readonly string[];
    }
  /**
   * `server.N` lines name hosts at which the other servers cannot be reached. There are these cases:
   * - `self` is true: the names refer to the local host
   * - `isolated` is present: the hosts are on another Docker network
   * - `missed` is present: the hosts do not lead to the containers that have these ids
   * - `hasNoAlias` is present: the services do not answer to their names
   * - otherwise: the names match none of the containers in `known`
   */
  | {
      readonly kind: "no-such-host";
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
      readonly self: boolean;
      /** Whether the servers run in containers. */
      readonly contained: boolean;
      readonly known: readonly string[];
      /**
       * The names of containers that are on a different Docker network than the hosts in the server list. If this field
       * is present, `ids` has the server ids of these containers.
       */
      readonly isolated?: readonly string[];
      /** Present if the containers in `isolated` have `network_mode: none`. */
      readonly hasNoNetwork?: true;
      /** Present if the hosts are the names of Compose services that have `use_service_name_alias: false`. */
      readonly hasNoAlias?: true;
      /** The names of the containers that have the server ids in `ids`. */
      readonly missed?: readonly string[];
    }
  /**
   * The `server.N` lines use DNS names (`hosts`) that Kubernetes does not create for the pods. `why` gives the reason:
   * - `selector`: the Service's selector does not match the pods' labels
   * - `address`: the Service is not headless
   * - `service`: the DNS names contain a different Service name than the StatefulSet specifies
   */
  | {
      readonly kind: "pods-unnamed";
      readonly why: "selector" | "address" | "service";
      readonly set: string;
      readonly service: string;
      /**
       * What the StatefulSet would need for its pods to get DNS names: a label such as `app: zk`, or a Service name. It
       * is "" if the problem is that the Service is not headless.
       */
      readonly wanted: string;
      readonly has: string;
      readonly ids: readonly number[];
      readonly hosts: readonly string[];
    }
  /**
   * Several ZooKeeper containers are meant to form an ensemble, but they have no server list. Two fields name the
   * environment variables to set:
   * - `id`: the variable for the server id, or "" if the Docker image has none
   * - `list`: the variable for the server list, or "" if the Docker image has none
   */
  | {
      readonly kind: "no-server-list";
      /** The names of the containers. Empty if one of them has no name. */
      readonly hosts: readonly string[];
      /** Present if each container is a Kubernetes workload of its own, such as a Deployment. */
      readonly areWorkloads?: true;
      /** The number of pods. Present if they do have a server list, but it has only one server. */
      readonly pods?: number;
      readonly id: string;
      readonly list: string;
      /** Present if the containers are replicas of one service, and so all start from the same definition. */
      readonly scaled?: Scaled;
    }
  /**
   * A client container connects to a server container using the port published on the host. It should use the server's
   * internal `port`.
   */
  | { readonly kind: "host-port"; readonly addresses: readonly string[]; readonly port: number }
  /**
   * A container sets the environment variable `name`, which belongs to a different Docker image. This container's image
   * reads `wanted` instead.
   */
  | {
      readonly kind: "ignored-variable";
      readonly name: string;
      readonly wanted: string;
      /** Present if the Docker image cannot start without the environment variable that `wanted` names. */
      readonly isRequired?: true;
      /**
       * Present if the user set one variable per server, but the image expects all servers in one variable.
       * - `names`: the user's variables
       * - `places`: their values, such as `zk1:2888:3888`
       * - `id`: the variable that sets the server id
       */
      readonly servers?: { readonly names: readonly string[]; readonly places: readonly string[]; readonly id: string };
    }
  /** The pods have an Istio sidecar, but quorumListenOnAllIPs is not set. */
  | { readonly kind: "sidecar" }
  /**
   * A container does not publish these ports, so other hosts cannot reach its server. `peers` lists the servers that
   * the logs show to be unreachable, if any.
   */
  | {
      readonly kind: "unpublished";
      readonly hosts: readonly string[];
      readonly ports: readonly number[];
      readonly peers: readonly number[];
    }
  /**
   * A Kubernetes rolling update stopped a pod too soon after it had restarted the previous pod.
   * - `ended`: the name of the stopped pod
   * - `started`: the name of the previous pod
   * - `age`: the age of the previous pod when it became ready, in seconds
   */
  | { readonly kind: "hasty-update"; readonly started: string; readonly ended: string; readonly age: number }
  /** A Kubernetes StatefulSet has too few pods (`count`) for ZooKeeper's server list, which needs `wanted` pods. */
  | {
      readonly kind: "scaled-down";
      readonly set: string;
      readonly namespace: string;
      readonly count: number;
      readonly wanted: number;
      readonly missing: readonly number[];
      readonly standing: QuorumState;
      /** The pods' image. Present if nothing shows that it reads the server list. */
      readonly unknownImage?: string;
    };
