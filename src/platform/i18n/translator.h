#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/base/refusal.h"
#include "platform/base/transport_mode.h"
#include "platform/i18n/text_catalog.h"

namespace chepiao {

// The texts for one reader, from the catalogs and as the operator has reworded them. All results
// are plain text. Any thread.
struct translator {
  language in = language::zh;
  std::optional<transport_mode> mode = {};  // without one, texts are neutral

  // The variant of a key for an operator in China, else for the mode and for the plural category of
  // the value "count". Throws std::out_of_range if the catalog lacks the key.
  std::string operator()(std::string_view key, text_map const& values = {}) const;
  // The same, but nothing if a placeholder has no value.
  std::optional<std::string> if_complete(std::string_view key, text_map const& values) const;

  // The name of a class, passenger type or product. Only built-in names are translated.
  std::string name(std::string const& chinese, std::string const& english) const;
  // The name of a station or city: the local one, if the reader knows its script.
  std::string place(std::string_view local, std::string_view english) const;
  std::string reason(refusal_id) const;
};

}  // namespace chepiao
