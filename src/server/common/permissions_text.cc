#include "server/common/permissions_text.h"

#include "platform/text/json_text.h"

namespace chepiao::api {

void append_permissions(std::string& out, permission_set const& all) {
  out += '[';
  for (auto i = std::size_t{0}; i < permission_table().size(); ++i) {
    if (all[i]) {
      out += out.back() == '[' ? "\"" : ",\"";
      out += permission_table()[i].name;
      out += '"';
    }
  }
  out += ']';
}

void append_grant(std::string& out, timetable const& schedule, grant const& g) {
  out += "\"grant_id\":";
  append_number(out, g.number);
  out += ",\"role\":";
  append_quoted(out, g.role);
  out += ",\"scope\":";
  append_quoted(out, g.where.text());
  out += ",\"until\":";
  if (g.until) {
    append_time(out, *g.until, schedule.operator_offset(*g.until));
  } else {
    out += "null";
  }
}

}  // namespace chepiao::api
