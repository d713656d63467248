#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <boost/json/value.hpp>

#include "identity/audit_log/logbook_chain.h"
#include "platform/base/language.h"
#include "server/console/audit/sentence_template.h"
#include "server/endpoint/context.h"

namespace chepiao::api::console {

// An entry of the audit log, read as what somebody did. Sentences are made when the log is read,
// so entries of every release have one, and the log holds no name that could not be erased.
class audit_action {
 public:
  // Both references must outlive it. `before` is the snapshot of the action's first entry.
  audit_action(request_context const&, logbook_entry const&, std::string_view before = {});

  // Whether it is an allowed read, quote or dry run.
  bool is_routine() const;
  // These read the databases.
  std::optional<std::string> booking_reference() const;
  std::string sentence(language) const;

 private:
  boost::json::value const* fact(std::string_view name) const;
  std::string text_fact(std::string_view name) const;
  std::optional<std::string> placeholder(std::string_view, language) const;
  std::optional<std::string> refund(language) const;
  std::string phrase(language, bool is_done) const;
  std::string reason(language) const;

  request_context const& context_;
  logbook_entry const& entry_;
  std::string_view name_;
  sentence_template const* template_ = nullptr;
  boost::json::value facts_;  // path, request, result and before
};

}  // namespace chepiao::api::console
