#pragma once

#include "platform/base/refusal.h"

// The error codes of a follower.
namespace chepiao::refusal_code {

inline constexpr auto kFollower = std::to_array<refusal_row>({
    {"no_leader", 503, "暂时无法连接主节点，请求未被处理，请稍后重试",
     "The cluster leader is unreachable, so the request was not processed. Please try again"},
    {"outcome_unknown", 503, "与主节点的连接中断，请求可能已生效，请用同一个 Idempotency-Key 重试",
     "The leader did not respond, and the request may have taken effect. Retry it with the same "
     "Idempotency-Key"},
    {"not_leader", 503, "本节点不是主节点", "This node is not the leader"},
    {"catching_up", 503, "本节点正在同步数据，请稍后重试",
     "This node is still catching up. Please try again in a moment"},
    {"node_unfit", 503, "本节点的时钟、设置或数据与集群不符，请查看集群状态",
     "This node's clock, settings or data do not fit the cluster. See chepiao cluster status"},
});

inline constexpr auto no_leader = refusal_id{kFollower, "no_leader"};
inline constexpr auto outcome_unknown = refusal_id{kFollower, "outcome_unknown"};
inline constexpr auto not_leader = refusal_id{kFollower, "not_leader"};
inline constexpr auto catching_up = refusal_id{kFollower, "catching_up"};
inline constexpr auto node_unfit = refusal_id{kFollower, "node_unfit"};

}  // namespace chepiao::refusal_code
