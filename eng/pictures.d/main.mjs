// Takes all pictures. Start it with eng/pictures.
import { Camera } from './camera.mjs';
import { takeGuide } from './guide.mjs';
import { takeManual } from './manual.mjs';
import { withPlatform } from './platform.mjs';

await withPlatform(async platform => {
  const camera = await Camera.start(platform, process.argv.slice(2));
  try {
    // The guide comes last, because its steps change the sample shop.
    await takeManual(camera, platform);
    await takeGuide(camera, platform);
    camera.checkNames();
  } finally {
    await camera.browser.close();
  }
});
