#pragma once

#include <optional>
#include <string>

#include "agency/tasks/notice_desk.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// A notice in words, for the inbox and for email. Plain text.
struct notice_text {
  std::string title_zh;
  std::string text_zh;
  std::string title_en;
  std::string text_en;
  // Of a disruption, as in disruption_row.
  std::string reference{};
  bool is_pnr = false;
  bool is_superseded = false;
};

// Nothing for an announcement that has been withdrawn, or a disruption that has expired. May read
// the disk.
std::optional<notice_text> describe_notice(api::agency_cloud&, bureau::notice const&);

}  // namespace chepiao::agency
