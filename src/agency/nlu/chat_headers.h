#pragma once

#include <string>
#include <string_view>

#include "agency/nlu/proposal.h"

namespace chepiao::intents {

// A plain text without the sender and time that WeChat, QQ, DingTalk and WhatsApp put before each
// copied message. A name without a time stays, because it may be a passenger's.
std::string without_chat_headers(std::string_view text, surroundings const&);

}  // namespace chepiao::intents
