#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/language.h"

namespace chepiao {

class back_office_db;
namespace sql {
class connection;
}

// The store of the operator's languages and rewordings in back_office.db. While it exists, they are
// the process's current_wording(). A change is durable before it takes effect. Any thread; every
// call throws sql::error.
class wording_store {
 public:
  explicit wording_store(back_office_db&);
  ~wording_store();

  // Requires at least one.
  void set_languages(std::vector<language> const&);
  // Without a text, it restores the original.
  void reword(language, std::string const& key, std::optional<std::string> const& text);

 private:
  back_office_db& records_;
  std::mutex mutex_;
};

// For a follower, which only reads: a number that grows with every change.
std::int64_t wording_revision(sql::connection&);
// Puts what is stored in force, but for rewordings that do not fit this release's texts.
void load_wording(sql::connection&);

}  // namespace chepiao
