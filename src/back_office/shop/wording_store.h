#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/language.h"
#include "platform/i18n/text_catalog.h"

namespace chepiao {

class back_office_db;
namespace sql {
class connection;
}

inline constexpr auto kTranslationsPerLanguageMax = std::size_t{10'000};
inline constexpr auto kTranslationBytesPerLanguageMax = std::size_t{16'000'000};

// The store of the operator's languages, rewordings and translations in back_office.db. While it
// exists, they are the process's current_wording() and current_translations(). A change is durable
// before it takes effect. Any thread; every call throws sql::error.
class wording_store {
 public:
  explicit wording_store(back_office_db&);
  ~wording_store();

  // Requires at least one.
  void set_languages(std::vector<language> const&);
  // Without a text, it restores the original.
  void reword(language, std::string const& key, std::optional<std::string> const& text);
  // By source; an empty text deletes. False, with nothing changed, if the language would have more
  // than kTranslationsPerLanguageMax or kTranslationBytesPerLanguageMax.
  [[nodiscard]] bool translate(language, text_map const& changes);

 private:
  back_office_db& records_;
  std::mutex mutex_;
};

// For a follower, which only reads: a number that grows with every change.
std::int64_t wording_revision(sql::connection&);
// Puts what is stored in force, but for rewordings that do not fit this release's texts.
void load_wording(sql::connection&);

}  // namespace chepiao
