#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "platform/crypto/rsa.h"

namespace chepiao::payment {

// What WeChat Pay signs with, by the serial number that it names: its public key
// ("PUB_KEY_ID_...") or certificates, which it replaces now and then. Any thread.
class wechat_keys {
 public:
  // These stay known.
  explicit wechat_keys(std::map<std::string, checking_key> given) : given_{std::move(given)} {}

  bool knows(std::string_view serial) const;
  // False for a serial that is not known, too.
  bool holds(std::string_view serial, std::string_view text, std::string_view signature) const;

  // The answer of GET /v3/certificates, each certificate sealed with the APIv3 key, by which we
  // know that it is genuine. It lists all that are in force: those of an earlier answer are
  // forgotten. False: it was no such answer.
  bool learn(std::string_view answer, std::string_view api_key);

 private:
  std::optional<checking_key> find(std::string_view serial) const;

  std::map<std::string, checking_key> const given_;
  mutable std::mutex mutex_;
  std::map<std::string, checking_key> fetched_;
};

}  // namespace chepiao::payment
