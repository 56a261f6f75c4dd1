package lnhub.ops.api;

/** The RPCs of one subject. */
public interface RpcService {
    void register(Rpcs rpcs);
}
