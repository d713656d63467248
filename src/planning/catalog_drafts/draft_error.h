#pragma once

#include <stdexcept>
#include <string>
#include <utility>

#include <boost/json/object.hpp>

#include "platform/base/refusal.h"

namespace chepiao {

// A refused request about a draft, with its cause in English (what()) and Chinese. Nothing was
// changed. It is an exception, like the errors of the catalog's other readers.
class draft_error : public std::runtime_error {
 public:
  explicit draft_error(refusal const& refused)
      : draft_error{refused, std::string{row_of(refused.code).text_en},
                    std::string{row_of(refused.code).text_zh}} {}
  draft_error(refusal refused, std::string const& en, std::string zh)
      : std::runtime_error{en}, why{std::move(refused)}, cause_zh{std::move(zh)} {}

  // `code`, `detail`, `detail_zh`, `field` if there is one, and the members of `details`.
  boost::json::object json() const {
    auto out = details;
    out["code"] = row_of(why.code).wire_code;
    out["detail"] = what();
    out["detail_zh"] = cause_zh;
    if (!why.field.empty()) {
      out["field"] = why.field;
    }
    return out;
  }

  refusal why;
  std::string cause_zh;
  boost::json::object details;
};

[[noreturn]] inline void reject_field(std::string field, std::string const& en, std::string zh) {
  throw draft_error{{refusal_code::invalid_field, std::move(field)}, en, std::move(zh)};
}

}  // namespace chepiao
