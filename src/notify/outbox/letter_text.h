#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "notify/outbox/letter.h"

namespace chepiao::outbound {

// The optional fact with the booking's reference. Emails queued by older releases lack it.
inline constexpr auto kReferenceFact = "reference";

struct mail_attachment {
  std::string name;
  std::string type;
  std::string bytes;
};

// The operator's colours, as "#rrggbb", and logo.
struct email_brand {
  std::string header = "#173f35";
  std::string on_header = "#ffffff";
  std::string accent = "#173f35";                // has enough contrast with white
  std::shared_ptr<std::string const> logo = {};  // a PNG, JPEG or WebP file
};

inline constexpr auto kLogoContentId = "logo@chepiao.invalid";

struct letter_text {
  std::string subject;
  std::string plain;
  std::string html;                          // the same words; nothing is loaded from anywhere
  std::string picture = {};                  // a PNG that is shown below them
  std::optional<mail_attachment> logo = {};  // which `html` shows by kLogoContentId
  std::vector<mail_attachment> attachments = {};
};

// The name of a fact that its template wants and that is not there; nothing when all is well.
std::optional<std::string> missing_fact(letter const&);

// What the letter says. Facts are text, never markup, whatever they contain.
letter_text text_of(letter const&,
                    std::string_view sender_name,
                    email_brand const& = {},
                    std::vector<mail_attachment> rendered = {});

}  // namespace chepiao::outbound
