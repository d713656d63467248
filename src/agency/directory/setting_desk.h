#pragma once

#include <string_view>

#include "agency/directory/change.h"
#include "agency/directory/reach.h"
#include "agency/directory/record_file.h"
#include "agency/directory/setting.h"
#include "platform/base/result.h"

namespace chepiao::offices {

// What is set. Any thread; what a call answers is durable, and says what it was: setting that again
// undoes it. Refusals beside those named: storage_full, overloaded.
class setting_desk {
 public:
  explicit setting_desk(record_file& file) : file_{file} {}

  // For the whole operator, or a part of it where the setting allows that. Refusals: invalid_field
  // (value; scope: a part cannot have its own), not_allowed (scope).
  result<change> set(setting, scope const& where, std::string_view value, editor const&);
  // From then on what is set above holds, or the standard value. Refusal: not_allowed (scope).
  result<change> clear(setting, scope const& where, editor const&);
  // Sets money.currency in nobody's name, unless it is set.
  result<void> record_currency(currency);

 private:
  record_file& file_;
};

}  // namespace chepiao::offices
