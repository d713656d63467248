#include "platform/http_client/sending_block.h"

#include <atomic>

namespace chepiao::outbound {
namespace {

std::atomic<int>& sending_blocks() {
  static auto count = std::atomic<int>{0};
  return count;
}

}  // namespace

sending_block::sending_block() {
  ++sending_blocks();
}

sending_block::~sending_block() {
  --sending_blocks();
}

bool sending_block::is_active() {
  return sending_blocks() > 0;
}

}  // namespace chepiao::outbound
