package dev.swarmsim.kubernetes.etcd;

/** The errors with which etcd rejects an operator's request, in the words of etcd 3.6. */
public enum EtcdError {
  ID_EXISTS("member ID already exist"),
  URL_EXISTS("Peer URLs already exists"),
  BAD_URL("given member URLs are invalid"),
  NOT_FOUND("member not found"),
  NOT_ENOUGH_STARTED("re-configuration failed due to not enough started members"),
  UNHEALTHY("unhealthy cluster"),
  NOT_A_LEARNER("can only promote a learner member"),
  LEARNER_BEHIND("can only promote a learner member which is in sync with leader"),
  TOO_MANY_LEARNERS("too many learner members in cluster"),
  NOT_FOR_LEARNERS("rpc not supported for learner"),
  NOT_LEADER("not leader"),
  BAD_TRANSFEREE("bad leader transferee"),
  TIMED_OUT("request timed out");

  private final String text;

  EtcdError(String text) {
    this.text = text;
  }

  public String message() {
    return "etcdserver: " + text;
  }
}
