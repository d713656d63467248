#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/base/language.h"

namespace chepiao::api {
struct request_context;
}

namespace chepiao::api::console {

// A text that the operator has written and passengers read.
struct operator_text {
  std::string_view kind;  // as in the contract's OperatorText
  std::string local;      // the Chinese version, or a place's own name
  std::string english;

  std::string_view source() const;
  bool is_page() const { return kind == "page"; }
};

// Those of the catalog in force and of the shop, with stations last. Each source is listed once.
std::vector<operator_text> operator_texts(request_context const&);

// What a reader sees of a text that has no translation.
struct untranslated_text {
  std::string text;
  bool is_foreign = false;  // to that reader
};
untranslated_text untranslated(operator_text const&, language);

}  // namespace chepiao::api::console
