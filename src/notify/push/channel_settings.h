#pragma once

#include <map>
#include <string>
#include <vector>

#include "notify/outbox/letter.h"
#include "notify/push/notice.h"

namespace chepiao::channels {

// One way to reach a person, as its owner wrote it down: docs/guide/notifications.md.
struct channel_settings {
  std::string name;  // what its owner calls it
  // dingtalk, wecom, feishu, telegram, serverchan, pushdeer, bark, ntfy, aliyun_voice, webhook,
  // web_push, mail
  std::string kind;
  outbound::language speaks = outbound::language::zh;
  std::vector<event> events = {};                // none: all
  std::map<std::string, std::string> with = {};  // what this kind needs: url, token, secret ...
};

}  // namespace chepiao::channels
