#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "platform/base/result.h"
#include "platform/text/json_fields.h"

namespace chepiao::api::cloud {

// One object of an air task's parameters, read as agents' programs write it: null and "" count as
// absent, and a number counts as its digits. Refusals are invalid_field with the field's path.
class air_fields {
 public:
  // The object must outlive this.
  air_fields(boost::json::object const&, std::string path);

  bool has(std::string_view name) const;
  result<void> only(std::initializer_list<std::string_view> known) const;
  // For lists and paths.
  json_fields const& strict() const { return strict_; }
  auto refuse(refusal_row const& reason, std::string_view name) const {
    return chepiao::refuse(refusal_id{reason}, strict_.path_of(name));
  }

  // As typed; empty if absent.
  std::string text(std::string_view name) const;
  // Upper case and half width, without spaces or dashes; empty if absent.
  std::string code(std::string_view name) const;
  // One printable line, which must be there.
  result<std::string> line(std::string_view name) const;
  // YYYY-MM-DD, also from YYYY/MM/DD and YYYYMMDD.
  result<std::string> date(std::string_view name) const;

 private:
  boost::json::object const& object_;
  json_fields strict_;
};

}  // namespace chepiao::api::cloud
